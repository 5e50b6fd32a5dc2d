using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Domains;

/// <summary>Says which key pairs of a Domain a command is about to put out of reach.</summary>
internal static class LostKeyPairs
{
    /// <summary>Shows them, and goes on after a yes. Symmetric master keys are no pairs, and need none.</summary>
    public static void Confirm(Invocation run, IEnumerable<DomainMaster> masters, bool yes)
    {
        var pairs = masters.Where(master => master.Kind != MasterKeyKind.Aes256).ToList();
        if (pairs.Count == 0)
            return;
        var report = new Report(new JsonObject());
        foreach (var pair in pairs)
            report.Field("warning", $"master key {pair.Version} will be out of reach, and with it {Stake(pair)}");
        Confirmation.AskBeforeLoss(run, report, yes, "Give these key pairs up?");
    }

    private static string Stake(DomainMaster pair) =>
        pair.Kind switch
        {
            MasterKeyKind.EcdsaSecp256k1 => $"all coins at {EthereumAddress.Of(PublicKey.Parse(pair.Public.Span).Value)}",
            MasterKeyKind.Rsa2048 or MasterKeyKind.Rsa3072 => "its certificates, and all that was encrypted to it",
            _ => $"every certificate and account of the {MasterKeyKinds.Name(pair.Kind)} key {Hex.Encode(pair.Public.Span)}",
        };
}
