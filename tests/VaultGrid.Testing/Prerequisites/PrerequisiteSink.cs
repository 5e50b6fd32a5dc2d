using System.Collections.Concurrent;
using System.Text.RegularExpressions;
using Xunit.Sdk;
using Xunit.v3;

namespace VaultGrid.Testing;

/// <summary>
/// Reports a test as skipped if it failed for a missing <see cref="Prerequisite"/>. Most programs are started by fixtures and scripts,
/// where xUnit has no way to skip.
/// </summary>
internal sealed class PrerequisiteSink(IMessageSink runner) : IMessageSink
{
    private readonly ConcurrentBag<ITestFailed> _skipped = [];

    public bool OnMessage(IMessageSinkMessage message)
    {
        switch (message)
        {
            case ITestFailed failed when SkipReasonOf(failed) is { } reason:
                _skipped.Add(failed);
                return runner.OnMessage(AsSkipped(failed, reason));
            case IErrorMetadata cleanup and not ITestFailed when IsOfUnstartedFixtures(cleanup):
                return true;
            case ITestAssemblyFinished summary:
                return runner.OnMessage(Recounted(summary));
            default:
                return runner.OnMessage(message);
        }
    }

    // A fixture's Assert.Skip arrives as the inner exception of a failure.
    private static string? SkipReasonOf(ITestFailed failed) =>
        Array.Find(failed.Messages, message => message.StartsWith(DynamicSkipToken.Value, StringComparison.Ordinal)) is { } skip
        && FixturesIn(failed).Any()
            ? skip[DynamicSkipToken.Value.Length..]
            : Prerequisite.MissingIn(string.Join('\n', failed.Messages))?.SkipReason;

    // A fixture that failed to start often fails to clean up too.
    private bool IsOfUnstartedFixtures(IErrorMetadata cleanup) =>
        FixturesIn(cleanup).Any() && !FixturesIn(cleanup).Except(_skipped.SelectMany(FixturesIn)).Any();

    private static IEnumerable<string> FixturesIn(IErrorMetadata error) =>
        error.Messages.SelectMany(message => Regex.Matches(message, "fixture type '[^']+' threw")).Select(match => match.Value);

    private static TestSkipped AsSkipped(ITestFailed failed, string reason) =>
        new()
        {
            AssemblyUniqueID = failed.AssemblyUniqueID,
            TestCollectionUniqueID = failed.TestCollectionUniqueID,
            TestClassUniqueID = failed.TestClassUniqueID,
            TestMethodUniqueID = failed.TestMethodUniqueID,
            TestCaseUniqueID = failed.TestCaseUniqueID,
            TestUniqueID = failed.TestUniqueID,
            ExecutionTime = failed.ExecutionTime,
            FinishTime = failed.FinishTime,
            Output = failed.Output,
            Warnings = failed.Warnings,
            Reason = reason,
        };

    private TestAssemblyFinished Recounted(ITestAssemblyFinished summary) =>
        new()
        {
            AssemblyUniqueID = summary.AssemblyUniqueID,
            ExecutionTime = summary.ExecutionTime,
            FinishTime = summary.FinishTime,
            TestsTotal = summary.TestsTotal,
            TestsNotRun = summary.TestsNotRun,
            TestsFailed = summary.TestsFailed - _skipped.Count,
            TestsSkipped = summary.TestsSkipped + _skipped.Count,
        };
}
