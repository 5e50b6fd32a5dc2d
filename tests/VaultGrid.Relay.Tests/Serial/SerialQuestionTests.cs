using System.Diagnostics;
using VaultGrid.Channels;

namespace VaultGrid.Relay.Tests.Serial;

/// <summary>Questions and answers over two pseudo-terminals.</summary>
public sealed class SerialQuestionTests
{
    [Fact]
    public async Task A_question_is_answered_whole_and_none_takes_the_place_of_one_that_is_being_read()
    {
        var folder = Directory.CreateTempSubdirectory("cable").FullName;
        var (pc, device) = (Path.Combine(folder, "pc"), Path.Combine(folder, "device"));
        using var cable = Process.Start("socat", [$"PTY,rawer,link={pc}", $"PTY,rawer,link={device}"]);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(TestContext.Current.CancellationToken);
        var (read, decided, asked) = (new TaskCompletionSource(), new TaskCompletionSource(), 0);
        try
        {
            await Testing.Wait.UntilAsync("the cable is there", () => File.Exists(pc) && File.Exists(device));
            _ = new SerialAnswerer(new() { Device = device }, AnswerAsync, _ => { }, TimeProvider.System).ListenAsync(stop.Token);
            using var caller = new SerialCaller(new() { Device = pc }, _ => { }, TimeProvider.System);
            using var hangUp = new CancellationTokenSource();
            var abandoned = caller.AskAsync(new byte[1], hangUp.Token);
            await read.Task.WaitAsync(stop.Token);
            await hangUp.CancelAsync();
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() => abandoned);

            byte[] question = [.. Enumerable.Range(0, 5000).Select(number => (byte)number)];
            var next = caller.AskAsync(question, stop.Token);
            await Task.Delay(TimeSpan.FromSeconds(1), stop.Token);
            Assert.Equal(1, asked);
            decided.SetResult();

            Assert.Equal(question.Reverse(), (await next).Value.ToArray());
        }
        finally
        {
            await stop.CancelAsync();
            cable.Kill();
            Directory.Delete(folder, recursive: true);
        }

        async Task<byte[]> AnswerAsync(ReadOnlyMemory<byte> bytes)
        {
            Interlocked.Increment(ref asked);
            read.TrySetResult();
            await decided.Task;
            return [.. bytes.ToArray().Reverse()];
        }
    }
}
