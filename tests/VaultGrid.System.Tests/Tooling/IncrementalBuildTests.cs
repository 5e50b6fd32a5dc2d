namespace VaultGrid.System.Tests.Tooling;

/// <summary>The checkout's own <c>eng/build</c> and <c>eng/stage</c>, on a program with one library.</summary>
public sealed class IncrementalBuildTests : IDisposable
{
    private const string Checkout = """
        mkdir eng Library App
        cp "$0"/{Directory.*,global.json} .
        cp "$0"/eng/{build,building,incremental,Incremental.targets,images,launcher,quietly,stage} eng
        echo '<Project Sdk="Microsoft.NET.Sdk" />' >Library/Library.csproj
        echo '<Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup><OutputType>Exe</OutputType></PropertyGroup>
          <ItemGroup><ProjectReference Include="../Library/Library.csproj" /></ItemGroup>
        </Project>' >App/App.csproj
        echo 'public static class Words { public const string Constant = "one"; public static string Body() => "red"; }' >Library/Words.cs
        echo 'Console.WriteLine($"{Words.Constant} {Words.Body()}");' >App/Program.cs
        cp -p Library/Words.cs backup
        { dotnet new sln --name VaultGrid --format sln --no-update-check && dotnet sln add App Library && dotnet restore; } >&2
        """;

    private const string Library = "building Library (Release)";
    private const string App = "building App (Release)";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("vaultgrid-build-");

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Builds_only_what_changed_and_never_runs_stale_code()
    {
        await ExpectAsync(Checkout, "building (Release)", "one red");
        await ExpectAsync("true", "one red");
        await ExpectAsync("sed -i s/red/blue/ Library/Words.cs", Library, "one blue");
        await ExpectAsync("sed -i s/one/two/ Library/Words.cs", Library, App, "two blue");
        await ExpectAsync("mv backup Library/Words.cs", Library, App, "one red");
        await ExpectAsync("rm Library/Words.cs", Library, App, "failed");
        await ExpectAsync("true", App, "failed");
    }

    private async Task ExpectAsync(string edit, params string[] lines)
    {
        var script = $"""
            export CONFIGURATION=Release RunAnalyzers=false
            {edit}
            eng/build App/App.csproj && eng/stage && dotnet .build/staged/App/release/App.dll || echo failed
            """;
        var result = await Command.RunAsync("bash", ["-ec", script, Repository.Root], _folder.FullName);
        Assert.True(result.Output.TrimEnd() == string.Join('\n', lines), $"after {edit}\n{result.Output}{result.Error}");
    }
}
