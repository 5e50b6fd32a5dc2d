namespace VaultGrid.System.Tests.Tooling;

/// <summary>Runs the explicit tests below in a process that has no programs on its PATH.</summary>
public sealed class PrerequisiteTests
{
    // xUnit also starts and ends the fixtures of explicit tests that it doesn't run.
    private static bool IsChildProcess => Environment.GetEnvironmentVariable("PATH") == "/nowhere";

    [Fact]
    public async Task A_missing_program_skips_the_test_and_names_the_remedy()
    {
        var run = await RunAsync(typeof(NeedsJqInFixture), typeof(NeedsJqInScript));
        Assert.Contains("Errors: 0, Failed: 0, Skipped: 2", run.Output, StringComparison.Ordinal);
        Assert.Contains("missing jq: run 'eng/setup test'", run.Output, StringComparison.Ordinal);
        Assert.Equal(0, run.ExitCode);
    }

    [Fact]
    public async Task Any_other_failure_stays_a_failure()
    {
        var run = await RunAsync(typeof(NeedsJqInFixture), typeof(Fails));
        Assert.Contains("Errors: 1, Failed: 1, Skipped: 1", run.Output, StringComparison.Ordinal);
        Assert.Equal(1, run.ExitCode);
    }

    private static Task<CommandResult> RunAsync(params Type[] classes) =>
        Command.RunAsync(
            "sh",
            [
                "-c",
                """exec env PATH=/nowhere "$(command -v dotnet)" "$0" -noColor -explicit only "$@" """,
                typeof(PrerequisiteTests).Assembly.Location,
                .. classes.SelectMany(type => new[] { "-class", type.FullName! }),
            ]
        );

    public sealed class JqFixture : IAsyncLifetime
    {
        public CommandResult? Version { get; private set; }

        public async ValueTask InitializeAsync() => Version = await Command.RunAsync("jq", ["--version"]);

        // Like most fixtures, this one can't clean up after a failed start.
        public ValueTask DisposeAsync() => IsChildProcess ? throw new InvalidOperationException("not started") : default;
    }

    public sealed class NeedsJqInFixture(JqFixture jq) : IClassFixture<JqFixture>
    {
        [Fact(Explicit = true)]
        public void Test() => Assert.Equal(0, jq.Version?.ExitCode);
    }

    public sealed class NeedsJqInScript
    {
        [Fact(Explicit = true)]
        public async Task Test() => Assert.Equal(0, (await Command.RunAsync("/bin/sh", ["-c", "jq --version"])).ExitCode);
    }

    public sealed class FailingCleanup : IDisposable
    {
        public void Dispose() => Assert.False(IsChildProcess, "a verdict on the whole run");
    }

    public sealed class Fails : IClassFixture<FailingCleanup>
    {
        [Fact(Explicit = true)]
        public async Task Test() => Assert.Equal(0, (await Command.RunAsync("/bin/sh", ["-c", "echo jq disagrees >&2; exit 1"])).ExitCode);
    }
}
