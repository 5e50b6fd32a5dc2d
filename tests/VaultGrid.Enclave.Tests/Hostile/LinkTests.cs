using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using VaultGrid.Enclave.Contracts.Framing;

namespace VaultGrid.Enclave.Tests;

/// <summary>An enclave at a TCP port of loopback: who gets in, and what the wire shows.</summary>
public sealed class LinkTests : IAsyncLifetime
{
    private static readonly IPEndPoint AnyPort = new(IPAddress.Loopback, 0);

    private readonly TestStore _store = new();
    private EnclaveServer _server = null!;
    private IPEndPoint _address = null!;
    private LinkKey _key = null!;

    public ValueTask InitializeAsync()
    {
        var file = NewKeyFile("link");
        var entrance = Open(AnyPort, file).Value;
        _server = EnclaveServer.Start(entrance, _store.TryStart().Value, new ServerLimits { Connections = 1 }).Value;
        (_address, _key) = (entrance.Address, LinkKey.Load(file).Value);
        return ValueTask.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        await _server.DisposeAsync();
        _key.Dispose();
        _store.Dispose();
    }

    [Fact]
    public async Task Only_a_caller_with_the_link_key_is_answered()
    {
        using var other = LinkKey.Load(NewKeyFile("other")).Value;
        await using var stranger = Connect(_address, other);
        Refused.With(RefusalCode.EnclaveDetached, await stranger.AskAsync(new StatusCall(), default), "another link key");

        await using var silo = Connect(new DnsEndPoint("localhost", _address.Port), _key);
        Assert.Null((await silo.AskAsync(new StatusCall(), default)).Refusal);
    }

    [Fact]
    public async Task A_frame_without_TLS_gets_no_frame_back()
    {
        using var client = new TcpClient();
        await client.ConnectAsync(_address);
        var ping = new byte[FrameHeader.Size];
        new FrameHeader(0, (byte)EnclaveCallKind.Ping, 1).Write(ping);
        await client.GetStream().WriteAsync(ping);
        var count = await client.GetStream().ReadAtLeastAsync(new byte[FrameHeader.Size], FrameHeader.Size, throwOnEndOfStream: false);
        Assert.True(count < FrameHeader.Size);
    }

    [Fact]
    public async Task Silent_connections_do_not_keep_the_silo_out_and_the_oldest_is_closed()
    {
        var silent = Enumerable.Range(0, TcpEntrance.MostStrangers).Select(_ => new TcpClient()).ToList();
        foreach (var client in silent)
            await client.ConnectAsync(_address);

        await using var silo = Connect(_address, _key);
        Assert.Null((await silo.AskAsync(new StatusCall(), default)).Refusal);
        await Assert.ThrowsAnyAsync<IOException>(() => silent[0].GetStream().ReadExactlyAsync(new byte[1]).AsTask());
        silent.ForEach(client => client.Dispose());
    }

    [Fact]
    public async Task Somebody_in_between_reads_nothing_and_a_recording_is_not_taken()
    {
        var secret = RandomNumberGenerator.GetBytes(100_000);
        using var between = new TcpListener(AnyPort);
        between.Start();
        using var recording = new MemoryStream();
        var recorded = RecordAsync(between, recording);
        await using (var silo = Connect(between.LocalEndpoint, _key))
            Refused.With(RefusalCode.InputUnsupported, await silo.CallAsync((EnclaveCallKind)99, secret, default), "call 99");
        await recorded;
        Assert.True(recording.Length > secret.Length);
        Assert.Equal(-1, recording.ToArray().AsSpan().IndexOf(secret.AsSpan(0, 16)));

        using var entrance = Open(AnyPort, Path.Combine(_store.Root, "link")).Value;
        var listener = entrance.Listen().Value;
        using var replayer = new TcpClient();
        await replayer.ConnectAsync(entrance.Address);
        await replayer.GetStream().WriteAsync(recording.ToArray().AsMemory(0, 20_000));
        using var accepted = await listener.AcceptAsync();
        Assert.Null(await entrance.AdmitAsync(accepted, default));
    }

    [Fact]
    public void A_port_that_is_taken_and_a_key_that_is_none_are_named()
    {
        var file = NewKeyFile("second");
        Refused.With(RefusalCode.EnclaveBusy, Open(_address, file), $"can't listen at {_address}");
        Refused.With(RefusalCode.InputMalformed, Open(AnyPort, file + ".missing"), "can't be read");
        File.AppendAllText(file, "\n");
        Refused.With(RefusalCode.InputMalformed, Open(AnyPort, file), "32 random bytes");
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.OtherRead);
        Refused.With(RefusalCode.InputMalformed, Open(AnyPort, file), "open to all users");
    }

    [Fact]
    public void A_copy_of_the_sealing_key_is_no_link_key()
    {
        var sealing = NewKeyFile("sealing");
        File.Copy(sealing, sealing + ".copy");
        Refused.With(RefusalCode.InputMalformed, LinkKeyCheck.Load(sealing + ".copy", sealing), "is the sealing key");
        Assert.Null(LinkKeyCheck.Fault(NewKeyFile("another"), sealing));
    }

    private static Outcome<TcpEntrance> Open(IPEndPoint address, string keyFile) =>
        LinkKeyCheck.Load(keyFile, sealingKeyFile: null).Then(key => TcpEntrance.Open(address, key));

    private static EnclaveConnection Connect(EndPoint address, LinkKey key) =>
        new(EnclaveConnectionOptions.OverTcp(address, key) with { Patience = TimeSpan.FromMinutes(3) });

    private async Task RecordAsync(TcpListener between, Stream recording)
    {
        using var caller = await between.AcceptTcpClientAsync();
        using var enclave = new TcpClient();
        await enclave.ConnectAsync(_address);
        var (from, to) = (caller.GetStream(), enclave.GetStream());
        _ = to.CopyToAsync(from);
        var buffer = new byte[4096];
        try
        {
            while (await from.ReadAsync(buffer) is > 0 and var count)
            {
                await recording.WriteAsync(buffer.AsMemory(0, count));
                await to.WriteAsync(buffer.AsMemory(0, count));
            }
        }
        catch (IOException)
        {
            // The caller has closed with a read under way, which resets the connection.
        }
    }

    private string NewKeyFile(string name)
    {
        var file = Path.Combine(_store.Root, name);
        File.WriteAllBytes(file, RandomNumberGenerator.GetBytes(LinkKey.Length));
        File.SetUnixFileMode(file, UnixFileMode.UserRead | UnixFileMode.UserWrite);
        return file;
    }
}
