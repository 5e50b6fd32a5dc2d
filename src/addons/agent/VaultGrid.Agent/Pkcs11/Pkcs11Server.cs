using System.Security.Cryptography;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>The agent's end of the PKCS#11 module's socket. A connection has one request at a time, and no state.</summary>
public sealed class Pkcs11Server(AgentCore core)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    // Less than the minute for which the module waits, beside the wait for approvals that the key tells it.
    private static readonly TimeSpan OperationTimeout = TimeSpan.FromSeconds(50);

    private readonly TokenOperations _operations = new(core);

    /// <summary>Answers until the connection ends, or brings something that is no request. It may be idle for any time.</summary>
    public async Task ServeAsync(Stream stream, CancellationToken cancellationToken)
    {
        var header = new byte[RequestHeader.Length];
        while (await stream.ReadAsync(header, cancellationToken) is > 0 and var received)
        {
            using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
            deadline.CancelAfter(RequestTimeout);
            await stream.ReadExactlyAsync(header.AsMemory(received), deadline.Token);
            if (!RequestHeader.TryRead(header, out var request))
            {
                core.Log("pkcs11: closed a connection: its request is oversized, malformed, or from a module of another version");
                using var refusal = new Answer(ReturnValue.ArgumentsBad);
                await refusal.SendAsync(stream, deadline.Token);
                return;
            }

            using var answer = await AnswerAsync(stream, request, deadline);
            await answer.SendAsync(stream, cancellationToken);
        }
    }

    private async Task<Answer> AnswerAsync(Stream stream, RequestHeader request, CancellationTokenSource deadline)
    {
        // The data of an encryption is a secret: the collector must leave no copy of it.
        var body = GC.AllocateArray<byte>(request.DataLength + request.SignatureLength, pinned: request.Kind == RequestKind.Encrypt);
        try
        {
            await stream.ReadExactlyAsync(body, deadline.Token);
            var wait = request.Kind == RequestKind.Sign ? core.Waits.Patience : TimeSpan.Zero;
            deadline.CancelAfter(OperationTimeout + wait);
            var running = RunAsync(request, body, deadline.Token);
            if (wait > TimeSpan.Zero)
                await CancelOnHangUpAsync(stream, running, deadline);
            return await running;
        }
        finally
        {
            CryptographicOperations.ZeroMemory(body);
        }
    }

    // The module sends nothing while it waits for an answer, so a read of no bytes ends only when the module has gone.
    private static async Task CancelOnHangUpAsync(Stream stream, Task running, CancellationTokenSource deadline)
    {
        using var answered = new CancellationTokenSource();
        var gone = stream.ReadAsync(Memory<byte>.Empty, answered.Token).AsTask();
        await (await Task.WhenAny(running, gone) == gone ? deadline : answered).CancelAsync();
        await ((Task)gone).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private async Task<Answer> RunAsync(RequestHeader request, byte[] body, CancellationToken deadline)
    {
        try
        {
            return await _operations.RunAsync(request, body, deadline);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            core.Log("pkcs11: gave up a call that the grid hasn't answered, or whose program has gone");
            return ReturnValue.DeviceError;
        }
    }
}
