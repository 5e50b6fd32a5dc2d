using System.Text.Json.Nodes;
using VaultGrid.Cli.Files;
using VaultGrid.Cli.Keys;

namespace VaultGrid.Cli.Ca;

internal sealed class CaAdminsCommand()
    : LeafCommand(
        "admins",
        "Write the administrators' first policy, which every node pins when provisioned",
        "vaultgrid ca admins --quorum 2 --admin admin-1.pem --admin admin-2.pem --admin admin-3.pem --out admins.json"
    )
{
    private readonly Option<int> _quorum = PolicyInputs.Quorum();
    private readonly Option<string[]> _admins = PolicyInputs.Admins();
    private readonly Option<string[]> _names = AdminNames.Option();
    private readonly Option<string> _out = Inputs.Required("--out FILE", "Where the policy goes");

    protected override Task<Report> RunAsync(Invocation run)
    {
        var admins = PolicyInputs.ReadAdmins(run.Get(_admins));
        var policy = PolicyInputs.FirstAdmins(run.Get(_quorum), admins, AdminNames.Read(run.Get(_names), admins, before: null));
        var path = run.Get(_out);
        new OutputFiles().Add(path, policy.ToUtf8()).Write();
        return Task.FromResult(new Report(
                new JsonObject
                {
                    ["file"] = path,
                    ["hash"] = policy.Hash().ToString(),
                    ["policy"] = PolicyText.Json(policy),
                }
            ).Line($"wrote {path}").AddAll(PolicyText.Lines(policy)));
    }
}
