using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Client;

/// <summary>What an import does with a key that exists, for those who approve it.</summary>
internal static class ImportSummary
{
    private const uint Ethereum = DerivationPath.Hardened + 60;

    public static void Add(ImportKeyRequest request, Action<string, object?> add)
    {
        var (dealer, holders) = (request.Exporters[^1].Node, request.Holders);
        if (request.Source is ImportSource.InGrid old)
        {
            add("moves", $"{(request.Path.Depth == 0 ? "all" : $"the account {request.Path}")} of the key {old.Key}");
            add("under its policy", old.Policy);
        }
        else
        {
            add("moves", $"a key from outside the grid{(request.Path.Depth == 0 ? "" : $", said to be the account {request.Path}")}");
        }

        add("xpub", request.Account);
        if (request.Path.Depth == 0)
            add("Ethereum address at m", EthereumAddress.Of(request.Account.PublicKey));
        else if (request.Path.Steps is [_, Ethereum, _] && request.Account.Derive(0, 0).Is(out var first, out _))
            add("first Ethereum address", EthereumAddress.Of(first.PublicKey));
        add("new key", $"{request.KeyId} ({request.Kind.Name()}, imported), shared by {holders}");
        add("dealer", $"node {dealer}, which has the whole key in memory until it has dealt the shares");
        if (request.Exporters.Count > 1)
            add("helped by", string.Join(", ", request.Exporters.SkipLast(1).Select(exporter => exporter.Node)));
        foreach (var (node, device) in holders.Nodes.Zip(request.Devices.Keys).Union(request.Exporters))
            add($"device key of {node}", device);
        add(
            "warning",
            $"this hands over the private key: any {holders.Signers} of the holders together have it, and every key below it, hardened "
                + "ones too. Only the policy that follows guards it there: no earlier approvers, paths, limits or delays apply"
        );
        add("warning", "nothing is deleted: the old key still signs, and whoever stole it before still has it");
    }
}
