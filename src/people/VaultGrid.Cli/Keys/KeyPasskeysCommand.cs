using VaultGrid.Cli.Requests;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request for a policy that differs from the one in force in its passkeys alone.</summary>
internal sealed class KeyPasskeysCommand()
    : LeafCommand(
        "passkeys",
        "Write the request that says which passkeys approve a key's signatures in the web console",
        "vaultgrid key passkeys treasury --cluster 1 --add passkey-1.pem --origin https://vault.example:8443 --purpose 'a passkey for admin 1' --out passkeys.json"
    )
{
    private readonly KeyInput _key = new();
    private readonly Option<string[]> _add = Inputs.Repeated("--add FILE", "Certificate of a passkey that may approve; may be given again");
    private readonly Option<string?> _origin = Inputs.Optional(
        "--origin URL",
        "Where the console is on which the added passkeys were made, such as https://vault.example:8443"
    );
    private readonly Option<string[]> _remove = Inputs.Repeated(
        "--remove WHOSE",
        "An administrator's number for all their passkeys, or the hash or code of a passkey as 'key show' prints; may be given again"
    );

    private readonly Option<uint?> _beside = Inputs.Optional<uint?>(
        "--beside N",
        "How many must approve with 'vaultgrid approve' before passkeys count; 0 trusts whoever serves the console [default: as before, at first 1]"
    );

    private readonly Option<string?> _kind = Inputs
        .Optional("--kind", "device-bound refuses passkeys that are copied between devices [default: as before, at first any]")
        .Among("any", "device-bound");

    private readonly KeyInForce _inForce = new();
    private readonly RequestOptions _request = new();

    protected override async Task<Report> RunAsync(Invocation run)
    {
        var added = PolicyInputs.ReadAdmins(run.Get(_add)).Select(holder => new Passkey(holder, Origin(run))).ToList();
        var located = await _key.LocateWithPolicyAsync(run, "policy");
        var key = await _inForce.ReadAsync(run, located.Cluster, located.Name, located.Shared);
        var before = key.Policy.Passkeys ?? new PasskeyRules([], Beside: 1, IsDeviceBound: false);
        var rules = before with
        {
            Beside = run.Get(_beside) is { } beside ? int.CreateSaturating(beside) : before.Beside,
            IsDeviceBound = run.Get(_kind) is { } kind ? kind == "device-bound" : before.IsDeviceBound,
        };
        var kept = Without(key.Policy, run.Get(_remove));
        var changed = kept with { Passkeys = rules.For(added.UnionBy(kept.Passkeys?.Keys ?? [], passkey => passkey.Holder)) };
        if (changed == key.Policy)
            throw CommandEndedException.Usage(
                "this changes nothing",
                "give --add or --remove; --beside and --kind need a passkey in the policy"
            );
        return await _request.WriteChangeAsync(
            run,
            located.Cluster,
            key,
            PolicyInputs.Checked(changed with { Number = key.Policy.Number + 1, Predecessor = key.Policy.Hash() })
        );
    }

    /// <summary>A policy without the passkeys that an administrator's number, a hash or a code names.</summary>
    public static KeyPolicy Without(KeyPolicy policy, string[] removed)
    {
        if (removed.FirstOrDefault(one => Filtered(policy, one) == policy) is { } whose)
            throw CommandEndedException.Usage($"the policy lists no passkey '{whose}'", "'vaultgrid key show' prints those that it lists");
        return removed.Aggregate(policy, Filtered);
    }

    private static KeyPolicy Filtered(KeyPolicy policy, string whose)
    {
        bool Stays(string identity, string name) => name != whose && !identity.EndsWith($"/{whose}", StringComparison.Ordinal);
        return policy with
        {
            Passkeys = policy.Passkeys?.For(policy.Passkeys.Keys.Where(one => Stays(one.Holder.Identity, one.Holder.Key.ToString()))),
            OwnPasskeys = [.. policy.OwnPasskeys.Where(one => Stays(one.Identity, one.Code))],
        };
    }

    // People paste the whole address of the page.
    private string Origin(Invocation run) =>
        Uri.TryCreate(run.Need(_origin, "a passkey counts on one site"), UriKind.Absolute, out var uri)
        && $"{uri.Scheme}://{uri.Authority}" is var origin
        && Passkey.IsOrigin(origin)
            ? origin
            : throw CommandEndedException.Usage(
                "--origin is https://NAME:PORT or http://localhost:PORT",
                "browsers offer no passkeys at an IP address"
            );
}
