using System.Reflection;
using Xunit.Sdk;
using Xunit.v3;

namespace VaultGrid.Testing;

/// <summary>xUnit, with its results passed through a <see cref="PrerequisiteSink"/>. Every test project uses it.</summary>
public sealed class PrerequisiteFramework : XunitTestFramework
{
    protected override ITestFrameworkExecutor CreateExecutor(Assembly assembly) =>
        new Executor(new XunitTestAssembly(assembly, configFilePath: null));

    private sealed class Executor(IXunitTestAssembly assembly) : XunitTestFrameworkExecutor(assembly)
    {
        public override ValueTask RunTestCases(
            IReadOnlyCollection<IXunitTestCase> testCases,
            IMessageSink executionMessageSink,
            ITestFrameworkExecutionOptions executionOptions,
            CancellationToken cancellationToken
        ) => base.RunTestCases(testCases, new PrerequisiteSink(executionMessageSink), executionOptions, cancellationToken);
    }
}
