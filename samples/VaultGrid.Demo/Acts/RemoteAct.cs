using System.Collections.Concurrent;
using System.Runtime.Versioning;
using System.Text;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Platform;
using VaultGrid.Tunnels;

namespace VaultGrid.Demo;

/// <summary>A user's own key from making to destroying, through platforms that keep all they see and find nothing in it.</summary>
internal static class RemoteAct
{
    private const string Key = "savings";

    public static Task PlayAsync(Stage stage) =>
        OperatingSystem.IsLinux()
            ? PlayAsync(stage.Narrator, stage.Transaction)
            : throw new DemonstrationFailedException("isolated nodes need Linux");

    [SupportedOSPlatform("linux")]
    private static async Task PlayAsync(Narrator narrator, EthereumTransaction transaction)
    {
        narrator.Act("A user's own key: two platforms, two isolated nodes (their switches emulated), no administrator");
        var seen = new ConcurrentQueue<byte[]>();
        await using var site = new RemoteSite();
        var (alps, _) = (site.AddNode("alps").Card, site.AddNode("andes"));
        var (north, _) = (site.AddPlatform("north", middleware: Tapped), site.AddPlatform("south", middleware: Tapped));
        site.Nodes.ForEach(node => site.Emulate(node));
        var device = await site.AddDeviceAsync("laptop", "customer");
        narrator.Done("the user's device enrols at north and south by their invitations, and pins the nodes alps and andes");

        Stage.Must(await RemoteSite.ChangeAsync(device, new UserCommand.CreateKey(Key), alps), "making the user's key");
        var account = Stage
            .Must(await device.DeriveAsync(Stage.Must(await device.FindAsync(Key), "finding it"), Stage.Account), "its account")
            .PublicKey;
        narrator.Done($"alps makes '{Key}' while its outer part is off: {EthereumAddress.Of(account)}");

        var payment = Signable.Of(transaction, Stage.Account);
        narrator.Say(
            $"the device shows: {string.Join("; ", Stage.Must(payment.Explain(), "reading the payment").Effects.Select(effect => effect.Text))}"
        );
        byte[][] hidden = [Encoding.UTF8.GetBytes(Key), account.Compressed.ToArray(), payment.Content, await PayAsync()];
        if (seen.Any(message => hidden.Any(secret => message.AsSpan().IndexOf(secret) >= 0)))
            throw new DemonstrationFailedException("a platform saw what was sealed for the node");
        narrator.Done(
            $"in the {seen.Sum(message => message.Length) / 1024} KiB that the platforms received there is no key name, public key, payment or signature"
        );

        await north.Server.DisposeAsync();
        narrator.Say("north goes down");
        await PayAsync();

        Stage.Must(await RemoteSite.ChangeAsync(device, new UserCommand.DestroyKey(Key), alps), "destroying the key");
        if ((await device.FindAsync(Key)).Refusal?.Code != RefusalCode.KeyUnknown)
            throw new DemonstrationFailedException("the destroyed key is still there");
        narrator.Done($"the user destroys '{Key}'; both nodes say that they have no such key");

        PlatformServer.Answering Tapped(PlatformServer.Answering next) =>
            (peer, call, cancellationToken) =>
            {
                seen.Enqueue(call.ToBytes());
                return next(peer, call, cancellationToken);
            };

        async Task<byte[]> PayAsync()
        {
            var signed = EthereumTransaction
                .DecodeSigned(Stage.Must(await RemoteSite.SignAsync(device, Key, payment, alps), "the payment").Transaction)
                .Value;
            if (signed.RecoverSender().Value != EthereumAddress.Of(account))
                throw new DemonstrationFailedException("another key signed the payment");
            narrator.Done($"alps signs the payment, through {device.Platforms.Current}: {signed.Hash}");
            return signed.Signature.R.ToArray();
        }
    }
}
