using System.Diagnostics;
using System.Text.Json;

namespace VaultGrid.Architecture.Tests;

/// <summary>Project references as MSBuild evaluates them.</summary>
internal static class ProjectReferences
{
    private static readonly Lazy<IReadOnlyDictionary<string, IReadOnlySet<string>>> All = new(ReadAll);

    /// <summary>Every project below src and what it references directly, by name.</summary>
    public static IReadOnlyDictionary<string, IReadOnlySet<string>> Direct => All.Value;

    /// <summary>Everything that a project reaches.</summary>
    public static IReadOnlySet<string> Reachable(string project)
    {
        var reached = new HashSet<string>(StringComparer.Ordinal);
        var open = new Stack<string>([project]);
        while (open.TryPop(out var next))
        {
            foreach (var reference in Direct[next])
            {
                if (reached.Add(reference))
                    open.Push(reference);
            }
        }

        return reached;
    }

    private static Dictionary<string, IReadOnlySet<string>> ReadAll()
    {
        var start = new ProcessStartInfo(
            "dotnet",
            ["msbuild", Repository.PathOf("eng", "references.proj"), "-t:All", "-getItem:Referenced", "-nologo"]
        )
        {
            RedirectStandardOutput = true,
        };
        using var process = Process.Start(start) ?? throw new InvalidOperationException("dotnet could not be started");
        var output = process.StandardOutput.ReadToEnd();
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"the projects could not be evaluated: {output}");

        // What is only built before, to be started as a process, is none.
        using var json = JsonDocument.Parse(output);
        var references = json
            .RootElement.GetProperty("Items")
            .GetProperty("Referenced")
            .EnumerateArray()
            .Where(item => !item.TryGetProperty("ReferenceOutputAssembly", out var isReferenced) || isReferenced.GetString() != "false")
            .ToLookup(
                item => Path.GetFileNameWithoutExtension(item.GetProperty("MSBuildSourceProjectFile").GetString()),
                item => item.GetProperty("Filename").GetString()!
            );
        Assert.NotEmpty(references);
        return Directory
            .GetFiles(Repository.PathOf("src"), "*.csproj", SearchOption.AllDirectories)
            .Select(path => Path.GetFileNameWithoutExtension(path))
            .ToDictionary(
                project => project,
                project => (IReadOnlySet<string>)references[project].ToHashSet(StringComparer.Ordinal),
                StringComparer.Ordinal
            );
    }
}
