using System.Text.RegularExpressions;
using Xunit.Runner.Common;
using Xunit.Sdk;
using Xunit.v3;

namespace VaultGrid.Mistakes;

/// <summary>
/// The entry point of each test project in the copy that has the mistakes. A line of input has a mistake's name and patterns for test
/// methods, with tabs between them. It is answered by a line with the result (runner.mjs).
/// </summary>
internal sealed class MistakeRunner : IMessageSink
{
    private static readonly System.Reflection.Assembly Tests = typeof(MistakeRunner).Assembly;
    private static readonly TestAssemblyConfiguration Settings = new() { ParallelMode = ParallelMode.None };

    private string? _running;
    private string? _failure;
    private string? _skipReason;
    private bool _hasPassed;
    private bool _hasFixtureFailed;

    private string Result =>
        _hasFixtureFailed ? $"undecided\t{_failure}"
        : _failure is not null ? $"failed\t{_failure}"
        : _hasPassed ? "passed\t"
        : _skipReason is not null ? $"undecided\tskipped: {_skipReason}"
        : "undecided\tno test ran";

    // Not async: on the simulator's loop, a wait for input would take the pool's only thread.
    public static void Main()
    {
        TestContext.SetForInitialization(null, false, false);
        while (Console.ReadLine()?.Split('\t') is [var mistake, .. var patterns])
        {
            Environment.SetEnvironmentVariable("MISTAKE", mistake);
            var runner = new MistakeRunner();
            foreach (var pattern in patterns.TakeWhile(_ => runner._failure is null))
                Task.Run(() => runner.RunAsync(new Regex(pattern))).GetAwaiter().GetResult();
            Console.WriteLine($"\n{nameof(MistakeRunner)}\t{runner.Result.ReplaceLineEndings(" ")}");
        }

        Task.Run(SharedGridRunner.StopAsync).GetAwaiter().GetResult();

        // A failed test may have left a thread behind.
        Environment.Exit(0);
    }

    /// <summary>Ends the run after the first failure.</summary>
    public bool OnMessage(IMessageSinkMessage message)
    {
        if (message is ITestCaseStarting test)
            _running = $"{test.TestClassSimpleName}.{test.TestMethodName}";
        _hasFixtureFailed |= message is ITestFailed broken && broken.ExceptionTypes.Contains(typeof(TestPipelineException).FullName);
        if (message is ITestFailed failed)
            _failure ??= $"{_running}: {string.Join(' ', failed.Messages)} {failed.StackTraces[0]}";
        if (message is ITestSkipped skipped)
            _skipReason = skipped.Reason;
        _hasPassed |= message is ITestPassed;
        return _failure is null;
    }

    private async Task RunAsync(Regex pattern)
    {
        var classes = Array.FindAll(Tests.GetExportedTypes(), type => type.GetMethods().Any(method => IsChosen(type, method.Name)));
        var assembly = new AssemblyFor(classes);
        var cases = new List<IXunitTestCase>();
        await using var discoverer = new XunitTestFrameworkDiscoverer(assembly);
        await discoverer.Find(Collect, TestFrameworkOptions.ForDiscovery(Settings), classes);
        var runner = assembly.Grids is [] ? XunitTestAssemblyRunner.Instance : new SharedGridRunner(assembly.Grids);
        await runner.Run(assembly, cases, this, TestFrameworkOptions.ForExecution(Settings), CancellationToken.None);

        bool IsChosen(Type type, string method) => pattern.IsMatch($"{type.FullName}.{method}");

        ValueTask<bool> Collect(ITestCase found)
        {
            if (found is IXunitTestCase test && IsChosen(test.TestClass.Class, test.TestMethodName))
                cases.Add(test);
            return ValueTask.FromResult(true);
        }
    }

    /// <summary>The project with only those of its fixtures that some classes need.</summary>
    private sealed class AssemblyFor(Type[] classes)
        : XunitTestAssembly(Tests, configFilePath: null, assemblyName: null),
            IXunitTestAssembly
    {
        /// <summary>The project's fixtures that the classes' constructors take.</summary>
        public Type[] Grids => [.. AssemblyFixtureTypes.Intersect(Parameters)];

        IReadOnlyCollection<Type> IXunitTestAssembly.AssemblyFixtureTypes => [.. AssemblyFixtureTypes.Except(Grids).Where(IsNeeded)];

        private IEnumerable<Type> Parameters =>
            from type in classes
            from constructor in type.GetConstructors()
            from parameter in constructor.GetParameters()
            select parameter.ParameterType;

        private bool IsNeeded(Type fixture) => !fixture.IsAssignableTo(typeof(IAsyncLifetime)) || Parameters.Any();
    }

    /// <summary>Keeps a project's grid for all mistakes, since its start costs as much as ten tests.</summary>
    private sealed class SharedGridRunner(Type[] grids) : XunitTestAssemblyRunner
    {
        private static readonly FixtureMappingManager Started = new("Assembly");

        public static Task StopAsync() => Started.DisposeAsync().AsTask();

        protected override async ValueTask<RunSummary> RunTestCollection(
            XunitTestAssemblyRunnerContext context,
            IXunitTestCollection collection,
            IReadOnlyCollection<IXunitTestCase> cases
        )
        {
            // The grid's processes would inherit the first mistake, and keep it.
            var mistake = Environment.GetEnvironmentVariable("MISTAKE");
            Environment.SetEnvironmentVariable("MISTAKE", null);
            await Started.InitializeAsync(grids);
            Environment.SetEnvironmentVariable("MISTAKE", mistake);

            return await XunitTestCollectionRunner.Instance.Run(
                collection,
                cases,
                context.ExplicitOption,
                context.MessageBus,
                context.Aggregator.Clone(),
                context.CancellationTokenSource,
                context.ParallelMode,
                context.Scheduler,
                Started
            );
        }
    }
}
