using System.Xml.Linq;

namespace VaultGrid.Architecture.Tests;

public sealed class SourceFileTests
{
    // The one exception; the project that tests these files says why.
    private const string Judging = "../../benchmarks/VaultGrid.Benchmarks/Judging/*.cs";

    // tests/guards and tests/silos belong to no project: assembly attributes, and the next version's contracts for eng/silos.
    [Fact]
    public void No_project_compiles_source_files_of_another_project() =>
        Assert.Empty(
            from project in TrackedFiles.Matching("*.csproj")
            from item in XDocument.Load(Repository.PathOf(project)).Descendants("Compile")
            let files = (string?)item.Attribute("Include") ?? ""
            where files.Contains("../", StringComparison.Ordinal) && files.Contains("VaultGrid.", StringComparison.Ordinal)
            where files != Judging
            select $"{project} → {files}"
        );
}
