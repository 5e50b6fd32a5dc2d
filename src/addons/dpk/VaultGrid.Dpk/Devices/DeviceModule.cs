using System.Net;
using System.Security.Cryptography;
using VaultGrid.Crypto.Tls;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Dpk;

/// <summary>
/// DPK on one device: its keys, its view of the registry, and the keys that it agrees on with others. Thread-safe; keys that it hands out
/// are the caller's to dispose.
/// </summary>
public sealed class DeviceModule : IDisposable
{
    private static readonly TimeSpan HandshakePatience = TimeSpan.FromSeconds(30);

    private readonly TimeProvider _time;

    private DeviceModule(DeviceFolder folder, DeviceId id, DpkNetwork network, TimeProvider time)
    {
        (Folder, Id, _time) = (folder, id, time);
        (Keys, Account) = (DeviceFolder.ReadKeys(folder.Keys), new LocalAccount(KeyFile.Read(folder.Wallet)));
        (Registry, Ring) = (new KeyRegistry(network, time), new KeyRing(time));
        Sender = new TransactionSender(Registry.Chain, Account);
    }

    /// <summary>Who this device is.</summary>
    public DeviceId Id { get; }

    /// <summary>The account that pays for its entry and may change it.</summary>
    public EthereumAddress Wallet => Account.Address;

    /// <summary>What the registry should list for it.</summary>
    public DevicePublicKey PublicKey => Keys.Public;

    /// <summary>Looks others up.</summary>
    public KeyRegistry Registry { get; }

    /// <summary>Registers, rotates and revokes.</summary>
    public OwnEntry Entry => new(this);

    /// <summary>For devices that can't read a chain.</summary>
    public TicketOffice Tickets => new(this);

    internal DeviceFolder Folder { get; }

    internal DeviceKeys Keys { get; }

    internal LocalAccount Account { get; }

    internal TransactionSender Sender { get; }

    internal KeyRing Ring { get; }

    internal DpkNetwork Network => Registry.Network;

    internal DateTimeOffset Now => _time.GetUtcNow();

    /// <summary>Makes keys and an empty wallet in a directory. It asks nobody.</summary>
    /// <param name="directory">Where the device's files go.</param>
    /// <param name="network">The registry.</param>
    /// <param name="id">The identity; null for a new UUID.</param>
    /// <param name="certified">The key in the device's certificate, where that is to be listed too.</param>
    public static Outcome<DeviceModule> Install(
        string directory,
        DpkNetwork network,
        DeviceId? id = null,
        CertificateKey? certified = null
    ) =>
        network
            .Checked()
            .Then(_ =>
                new DeviceFolder(directory).TryInstall(
                    network,
                    id ?? DeviceId.NewUuid(),
                    certified is null ? null : new Hash256(certified.SpkiHash.Span)
                )
                    ? Open(directory)
                    : new Refusal(RefusalCode.StateConflict, $"{directory} holds a device already")
            );

    /// <summary>Opens what <see cref="Install"/> made.</summary>
    /// <exception cref="IOException">A key file is missing or damaged.</exception>
    public static Outcome<DeviceModule> Open(string directory, TimeProvider? time = null)
    {
        var folder = new DeviceFolder(directory);
        if (!File.Exists(folder.Identity))
            return new Refusal(RefusalCode.ResourceUnknown, $"{directory} holds no device: 'vaultgrid dpk install' makes one");
        if (!DeviceId.Parse(File.ReadAllText(folder.Identity)).Is(out var id, out var refusal))
            return refusal with { Detail = $"{folder.Identity}: {refusal.Detail}" };
        using var networkFile = File.OpenRead(folder.Network);
        if (!SettingsText.Load(networkFile, "it").Then(text => DpkNetwork.Parse(text)).Is(out var network, out refusal))
            return refusal with { Detail = $"{folder.Network}: {refusal.Detail}" };
        return new DeviceModule(folder, id, network, time ?? TimeProvider.System);
    }

    /// <summary>
    /// Agrees on a new key with a peer's module. Without an address, a domain or IP address is called at
    /// <see cref="Endpoints.DevicePort"/>.
    /// </summary>
    public async Task<Outcome<PreSharedKey>> AgreeAsync(
        DeviceId peer,
        EndPoint? address = null,
        CancellationToken cancellationToken = default
    )
    {
        if (address is null && peer.Kind == DeviceIdKind.Uuid)
            return new Refusal(RefusalCode.InputMalformed, "a UUID doesn't say where its device is: give its address too");
        if (!(await Registry.LookupAsync(peer, cancellationToken)).Is(out var known, out var refusal))
            return refusal;
        var agreed = await CallAsync();

        // The peer may have rotated since its key was cached.
        return
            agreed.Refusal?.Code == RefusalCode.DpkReplaced
            && (await Registry.RefreshAsync(peer, cancellationToken)).Is(out var entry, out _)
            && entry.Key != known
            ? await CallAsync()
            : agreed;

        Task<Outcome<PreSharedKey>> CallAsync() =>
            Endpoints.TalkAsync(
                address ?? HostAndPort.At(peer.ToString(), Endpoints.DevicePort),
                HandshakePatience,
                (stream, limit) => InitiateAsync(stream, peer, limit),
                cancellationToken
            );
    }

    /// <summary>
    /// Answers other modules on a port. Their keys are then found by <see cref="FindKey"/> and <see cref="AcceptTlsAsync"/>.
    /// </summary>
    /// <param name="endpoint">Where.</param>
    /// <param name="answered">Is told who agreed on a key, or why somebody was refused.</param>
    public DpkListener Listen(IPEndPoint endpoint, Action<Outcome<DeviceId>>? answered = null) =>
        new(
            endpoint,
            HandshakePatience,
            async (stream, limit) =>
            {
                var peer = await RespondAsync(stream, limit);
                answered?.Invoke(peer);
            },
            failure => answered?.Invoke(failure)
        );

    /// <summary>The initiator's side of the handshake, over a connection of one's own, which stays open.</summary>
    /// <exception cref="IOException">The connection failed.</exception>
    public async Task<Outcome<PreSharedKey>> InitiateAsync(Stream stream, DeviceId peer, CancellationToken cancellationToken = default)
    {
        if (!(await Registry.LookupAsync(peer, cancellationToken)).Is(out var peerKey, out var refusal))
            return refusal;
        using var initiator = new Initiator(Network, Id, Keys, peer, peerKey);
        await stream.SendAsync(FrameKind.Hello, initiator.Hello, cancellationToken);
        if (
            !(await stream.ReceiveAsync(FrameKind.Challenge, cancellationToken))
                .Then(challenge => initiator.Answer(challenge, Now))
                .Is(out var answer, out refusal)
        )
            return refusal;
        using var key = answer.Key;
        await stream.SendAsync(FrameKind.Envelope, answer.Envelope, cancellationToken);
        return (await stream.ReceiveAsync(FrameKind.Confirmation, cancellationToken)).Then<PreSharedKey>(confirmation =>
            CryptographicOperations.FixedTimeEquals(confirmation, answer.Confirmation)
                ? key.Clone()
                : Transcript.Broken($"{peer} did not confirm the key")
        );
    }

    /// <summary>The responder's side, over a connection of one's own, which stays open. It says who called, and keeps the key.</summary>
    /// <exception cref="IOException">The connection failed.</exception>
    public async Task<Outcome<DeviceId>> RespondAsync(Stream stream, CancellationToken cancellationToken = default)
    {
        var peer = await ChallengeAsync(stream, cancellationToken);

        // Which nodes this device asks is no stranger's business.
        if (peer.Refusal is { } refusal)
            await stream.RefuseAsync(
                refusal.Code.Name().StartsWith("chain.", StringComparison.Ordinal)
                    ? refusal with
                    {
                        Detail = "the registry can't be read",
                    }
                    : refusal,
                cancellationToken
            );
        return peer;
    }

    /// <summary>The key that a TLS client names; null where it is unknown or has run out.</summary>
    public PreSharedKey? FindKey(string pskIdentity) => Ring.Find(pskIdentity);

    /// <summary>Speaks TLS-PSK as the server, with whoever has agreed on a key or whose ticket was redeemed.</summary>
    /// <exception cref="System.Security.Authentication.AuthenticationException">The client has no such key.</exception>
    public async Task<(TlsPskStream Stream, DeviceId Peer)> AcceptTlsAsync(Stream transport, CancellationToken cancellationToken = default)
    {
        Dictionary<string, DeviceId> peers = [];
        var stream = await TlsPskStream.AcceptAsync(transport, KeyOf, cancellationToken);
        return (stream, peers[stream.Identity]);

        SecretBytes? KeyOf(string identity)
        {
            if (FindKey(identity) is not { } key)
                return null;
            peers[identity] = key.Peer;
            return key.Key;
        }
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        Sender.Dispose();
        Registry.Dispose();
        Ring.Dispose();
        Account.Dispose();
        Keys.Dispose();
    }

    private async Task<Outcome<DeviceId>> ChallengeAsync(Stream stream, CancellationToken cancellationToken)
    {
        if (
            !(await stream.ReceiveAsync(FrameKind.Hello, cancellationToken))
                .Then(message => OpenedHello.Open(Network, Keys, message))
                .Is(out var opened, out var refusal)
        )
            return refusal;
        using var hello = opened;
        if (
            !(await Registry.ListedAsync(hello.Caller, key => key.Hash == hello.KeyHash, cancellationToken)).Is(out var caller, out refusal)
        )
            return refusal;
        using var responder = new Responder(Network, Id, Keys, hello, caller.Key!);
        await stream.SendAsync(FrameKind.Challenge, responder.Challenge, cancellationToken);
        if (
            !(await stream.ReceiveAsync(FrameKind.Envelope, cancellationToken))
                .Then(envelope => responder.Finish(envelope, Now))
                .Is(out var agreed, out refusal)
        )
            return refusal;

        // Before the confirmation, upon which the peer may begin TLS at once.
        using (agreed.Key)
            Ring.Add(agreed.Key);
        await stream.SendAsync(FrameKind.Confirmation, agreed.Confirmation, cancellationToken);
        return hello.Caller;
    }
}
