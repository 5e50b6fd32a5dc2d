using System.Text.Json.Nodes;
using VaultGrid.Cli.Approvals;
using VaultGrid.Client;
using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Cli.Domains;

/// <summary>Says which master keys of a Domain a command is about to put out of reach, and what goes with them.</summary>
internal static class LostMasters
{
    /// <summary>Shows them, and goes on after a yes.</summary>
    public static void Confirm(Invocation run, IEnumerable<DomainMaster> masters, bool yes)
    {
        var lost = masters.ToList();
        if (lost.Count == 0)
            return;
        var report = new Report(new JsonObject());
        foreach (var master in lost)
            report.Field("warning", $"master key {master.Version} will be out of reach, and with it {Stake(master)}");
        Confirmation.AskBeforeLoss(run, report, yes, "Give these master keys up?");
    }

    private static string Stake(DomainMaster master) =>
        master.Kind switch
        {
            MasterKeyKind.Aes256 => "every file, record and data key that is still encrypted under it, in backups too",
            MasterKeyKind.EcdsaSecp256k1 => $"all coins at {EthereumAddress.Of(PublicKey.Parse(master.Public.Span).Value)}",
            MasterKeyKind.Rsa2048 or MasterKeyKind.Rsa3072 => "its certificates, and all that was encrypted to it",
            _ => $"every certificate and account of the {MasterKeyKinds.Name(master.Kind)} key {Hex.Encode(master.Public.Span)}",
        };
}
