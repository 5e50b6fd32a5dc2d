using System.Xml.Linq;
using VaultGrid.Testing;

namespace VaultGrid.Architecture.Tests;

public sealed class SourceFileTests
{
    // The next version's contracts (*.Next.cs) are compiled only for the rolling restart of eng/silos.
    [Fact]
    public void No_product_or_sample_compiles_source_files_of_another_project() =>
        Assert.Empty(
            from project in TrackedFiles.Matching("src/*.csproj", "samples/*.csproj")
            from item in XDocument.Load(Repository.PathOf(project)).Descendants("Compile")
            let files = (string?)item.Attribute("Include") ?? ""
            where files.Contains("..", StringComparison.Ordinal) && !files.EndsWith("*.Next.cs", StringComparison.Ordinal)
            select $"{project} → {files}"
        );
}
