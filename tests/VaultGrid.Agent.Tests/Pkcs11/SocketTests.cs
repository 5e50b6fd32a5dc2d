using System.Net.Sockets;
using Net.Pkcs11Interop.Common;
using VaultGrid.Pkcs11;

namespace VaultGrid.Agent.Tests.Pkcs11;

/// <summary>Requests that the module would never send, at the socket of the tests' own agent.</summary>
[Collection<TokenTurns>]
public sealed class SocketTests(AgentGrid grid)
{
    [Theory]
    [InlineData("0102" + "0000" + "01000100")] // one byte too much data
    [InlineData("0102" + "0000" + "ffffffff")] // 4 GiB
    [InlineData("0103" + "0104" + "00000000")] // one byte too much signature
    [InlineData("0102" + "0100" + "00000000")] // a signature where none belongs
    [InlineData("0201" + "0000" + "00000000")] // another version
    [InlineData("0106" + "0000" + "00000000")] // an unknown kind
    [InlineData("504f5354202f2048")] // HTTP
    public async Task A_malformed_header_is_refused_before_any_body_and_ends_the_connection(string start)
    {
        await using var stream = await ConnectAsync();

        await stream.WriteAsync(Convert.FromHexString(start.PadRight(2 * RequestHeader.Length, '0')), Cancel);

        Assert.Equal(ReturnValue.ArgumentsBad, await ReadAnswerAsync(stream));
        Assert.Equal(0, await stream.ReadAsync(new byte[1], Cancel));
    }

    [Fact]
    public async Task A_request_that_is_cut_short_gets_no_answer()
    {
        await using var stream = await ConnectAsync();

        await stream.WriteAsync(Frame(RequestKind.Sign, 1, MechanismType.Ecdsa, 32).AsMemory(..^1), Cancel);
        stream.Socket.Shutdown(SocketShutdown.Send);

        Assert.Equal(0, await stream.ReadAsync(new byte[1], Cancel));
    }

    [Fact]
    public async Task The_agent_checks_handle_mechanism_and_length_itself()
    {
        var site = await TokenSite.OfAsync(grid);
        using var module = new LoadedModule(site.Socket);
        using var session = module.Open();
        var rsa = LoadedModule.Pair(session, site.Rsa.Name);
        var certificate = LoadedModule.Find(session, CKO.CKO_CERTIFICATE, site.Rsa.Name)!;
        await using var stream = await ConnectAsync();

        (byte[] Request, ReturnValue Expected)[] cases =
        [
            (Frame(RequestKind.Sign, 1, MechanismType.Ecdsa, 32), ReturnValue.KeyHandleInvalid),
            (Frame(RequestKind.Sign, rsa.Public.ObjectId, MechanismType.RsaPkcsPss, 32), ReturnValue.KeyHandleInvalid),
            (Frame(RequestKind.Sign, certificate.ObjectId, MechanismType.RsaPkcsPss, 32), ReturnValue.KeyHandleInvalid),
            (Frame(RequestKind.Sign, rsa.Private.ObjectId, MechanismType.Ecdsa, 32), ReturnValue.MechanismInvalid),
            (Frame(RequestKind.Sign, rsa.Private.ObjectId, MechanismType.RsaPkcsOaep, 32), ReturnValue.MechanismInvalid),
            (Frame(RequestKind.Decrypt, rsa.Private.ObjectId, MechanismType.RsaPkcsPss, 256), ReturnValue.MechanismInvalid),
            (Frame(RequestKind.Sign, rsa.Private.ObjectId, MechanismType.Sha256RsaPkcs, 31), ReturnValue.DataLenRange),
            (Frame(RequestKind.Verify, rsa.Public.ObjectId, MechanismType.RsaPkcsPss, 32), ReturnValue.SignatureInvalid),
        ];
        foreach (var (request, expected) in cases)
        {
            await stream.WriteAsync(request, Cancel);
            Assert.Equal(expected, await ReadAnswerAsync(stream));
        }
    }

    private static byte[] Frame(RequestKind kind, ulong key, MechanismType mechanism, int length)
    {
        var frame = new byte[RequestHeader.Length + length];
        new RequestHeader(kind, key, mechanism, length, 0).Write(frame);
        return frame;
    }

    private static async Task<ReturnValue> ReadAnswerAsync(NetworkStream stream)
    {
        var bytes = new byte[AnswerHeader.Length];
        await stream.ReadExactlyAsync(bytes, Cancel);
        Assert.True(AnswerHeader.TryRead(bytes, out var header));
        return header.Result;
    }

    private async Task<NetworkStream> ConnectAsync()
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        await socket.ConnectAsync(new UnixDomainSocketEndPoint((await TokenSite.OfAsync(grid)).Socket), Cancel);
        return new NetworkStream(socket, ownsSocket: true);
    }
}
