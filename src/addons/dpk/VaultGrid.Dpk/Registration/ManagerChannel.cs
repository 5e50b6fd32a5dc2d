using System.Security.Authentication;
using VaultGrid.Crypto.Tls;

namespace VaultGrid.Dpk;

/// <summary>
/// TLS-PSK between a new device and the key manager. The device draws the key, and its PSK identity is that key sealed to the manager's key
/// on the chain:
/// nothing is shared beforehand, and only the manager can finish the handshake.
/// </summary>
internal static class ManagerChannel
{
    /// <summary>An answer may wait for a block.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private const string Prefix = "dpk-manager1.",
        Tag = "dpk-manager";

    public static async Task<Outcome<byte[]>> AskAsync(
        KeyRegistry registry,
        FrameKind kind,
        byte[] body,
        FrameKind answer,
        CancellationToken cancellationToken
    )
    {
        if (registry.Network.Manager is not { } manager)
            return new Refusal(RefusalCode.InputMalformed, "the network file names no manager");
        if (!(await registry.ManagerKeyAsync(cancellationToken)).Is(out var managerKey, out var refusal))
            return refusal;
        using var psk = SecretBytes.Random(Secrets.Length);
        var identity = PrefixedText.Encode(Prefix, Hpke.Seal(managerKey, registry.Network.Statement(Tag), psk));
        return await Endpoints.TalkAsync(Endpoints.Parse(manager).Value, Patience, TalkAsync, cancellationToken);

        async Task<Outcome<byte[]>> TalkAsync(Stream transport, CancellationToken limit)
        {
            try
            {
                await using var tls = await TlsPskStream.ConnectAsync(transport, identity, psk, limit);
                await tls.SendAsync(kind, body, limit);
                return await tls.ReceiveAsync(answer, limit);
            }
            catch (AuthenticationException)
            {
                return new Refusal(RefusalCode.DpkHandshake, $"{manager} did not prove that it has the key manager's key");
            }
        }
    }

    public static Task<TlsPskStream> AcceptAsync(
        Stream transport,
        DpkNetwork network,
        P256AgreementKey key,
        CancellationToken cancellationToken
    ) =>
        TlsPskStream.AcceptAsync(
            transport,
            identity =>
                PrefixedText.Decode(Prefix, identity).Is(out var box, out _)
                && box.Length == Hpke.Overhead + Secrets.Length
                && Hpke.Open(key, network.Statement(Tag), box).Is(out var psk, out _)
                    ? psk
                    : null,
            cancellationToken
        );
}
