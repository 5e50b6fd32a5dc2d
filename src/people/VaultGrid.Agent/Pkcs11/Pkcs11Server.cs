using System.Security.Cryptography;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Pkcs11;

/// <summary>The agent's end of the PKCS#11 module's socket. A connection has one request at a time, and no state.</summary>
public sealed class Pkcs11Server(AgentCore core)
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(10);

    // Less than the minute for which the module waits.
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
            deadline.CancelAfter(OperationTimeout);
            return await RunAsync(request, body, deadline.Token);
        }
        finally
        {
            CryptographicOperations.ZeroMemory(body);
        }
    }

    private async Task<Answer> RunAsync(RequestHeader request, byte[] body, CancellationToken deadline)
    {
        try
        {
            return await _operations.RunAsync(request, body, deadline);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            core.Log("pkcs11: gave up a call that the grid hasn't answered");
            return ReturnValue.DeviceError;
        }
    }
}
