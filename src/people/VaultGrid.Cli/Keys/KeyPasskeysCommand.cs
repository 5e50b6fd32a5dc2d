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
        "An administrator's number for all their passkeys, or the hash of one as 'key show' prints it; may be given again"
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
        var kept = before.Keys.Except(run.Get(_remove).SelectMany(whose => Named(before, whose)));
        var changed = key.Policy with { Passkeys = rules.For(added.UnionBy(kept, passkey => passkey.Holder)) };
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

    private static List<Passkey> Named(PasskeyRules rules, string whose) =>
        rules
            .Keys.Where(passkey =>
                passkey.Holder.Key.ToString() == whose || passkey.Holder.Identity.EndsWith($"/{whose}", StringComparison.Ordinal)
            )
            .ToList()
            is { Count: > 0 } named
            ? named
            : throw CommandEndedException.Usage(
                $"the policy lists no passkey '{whose}'",
                "'vaultgrid key show' prints those that it lists"
            );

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
