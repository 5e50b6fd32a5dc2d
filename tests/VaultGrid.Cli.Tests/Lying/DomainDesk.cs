using VaultGrid.Cli.Trusts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The commands with which a <see cref="GridUser"/> sets up people, chains and Domains.</summary>
internal sealed class DomainDesk(GridUser user)
{
    private static int _operators = 100;

    /// <summary>The options of a command that somebody calls with their own certificate.</summary>
    public static string As(string name) => $"--client-cert {name}.pem --client-key {name}.key";

    /// <summary>Has a CA certify a new key, as <c>NAME.pem</c> and <c>NAME.key</c>.</summary>
    /// <param name="name">The files' name.</param>
    /// <param name="subject">Role, name and options, as <c>ca issue</c> takes them.</param>
    public Task IssueAsync(string name, string subject) =>
        user.RunAsync(
            $"vaultgrid ca issue \"$C/ca\" {subject} --out {name}.pem --key-out {name}.key --key-passphrase-file \"$C/passphrase\" --unsafe-fast-passphrase"
        );

    public Task ClientAsync(string name, string options = "") => IssueAsync(name, $"client {name}-{Guid.NewGuid():N} {options}");

    public Task OperatorAsync(string name) => IssueAsync(name, $"operator {Interlocked.Increment(ref _operators)}");

    /// <summary>A new chain over node 1/1 with one new operator. Its Trust is in <c>NAME.trust</c>.</summary>
    public async Task<TrustId> ChainAsync(string name)
    {
        var chain = LocalTrusts.NewChain();
        await OperatorAsync(name);
        await user.RunAsync($"vaultgrid trust hsm-key 1/1 --chain {chain} --out {name}.hsm");
        await user.RunAsync($"vaultgrid trust new --hsm {name}.hsm --operator {name}.pem --quorum 1 --out {name}.draft");
        await user.RunAsync($"vaultgrid trust sign {name}.draft {SignedBy(name)} --out {name}.signed");
        await user.RunAsync($"vaultgrid trust seal {name}.signed --out {name}.trust");
        return chain;
    }

    public static string SignedBy(string name) =>
        $"--operator-cert {name}.pem --operator-key {name}.key --operator-passphrase-file \"$C/passphrase\" --yes";

    public Domain Read(string file) => TrustFile.ReadDomain(user.PathOf(file));
}
