using VaultGrid.Cli.Files;
using VaultGrid.Cli.Trusts;
using VaultGrid.Client;

namespace VaultGrid.Cli.Domains;

/// <summary>Has an HSM make a Domain, for an operator of the Trust or a client that claims <c>create</c> for its id.</summary>
internal sealed class DomainCreation : OptionGroup
{
    private readonly Option<TrustId?> _chain = Inputs
        .Chain("Id of the lineage of Trusts that the Domain stands under")
        .With(required: true);
    private readonly Option<string> _kind = Inputs
        .Optional("--kind", $"What its master key is: {string.Join(", ", MasterKeyKinds.Names)}", "aes-256")
        .Among([.. MasterKeyKinds.Names]);

    private readonly Option<string?> _owner = Inputs.Optional(
        "--owner N|URI",
        "The Trust operator whose signing key the Domain will be: a number or an identity"
    );

    private readonly Option<string[]> _users = UserOption.Option();

    public async Task<Report> RunAsync(Invocation run, string text, string? file)
    {
        if (!DomainId.TryParse(text, out var id))
            throw CommandEndedException.Usage(
                $"'{text}' is not a Domain's id: expected a lower-case UUID",
                "Domains have no names: 'vaultgrid domain new-id' draws an id, which your certificate must claim"
            );
        if (file is not null)
            _ = OutputFiles.Check(file);
        _ = MasterKeyKinds.TryParse(run.Get(_kind), out var kind);
        var owner = OperatorName.Uri(run.Get(_owner)) ?? "";
        var users = UserOption.Read(run.Get(_users));
        var made = await run.Domains.CreateAsync(id, kind, owner, run.Get(_chain)!.Value, users, run.Cancellation);
        if (made.Refusal is { Code: RefusalCode.StateConflict } exists)
            throw new CommandEndedException(
                ExitCode.Refused,
                exists.Code.Name(),
                exists.Detail,
                $"'vaultgrid key show {id}' shows it; another Domain needs another id, from 'vaultgrid domain new-id'"
            );
        var domain = made.OrEnd();
        if (file is null)
            return DomainText.Report(domain, $"made Domain {id}");
        DomainInput.Write(file, domain);
        return DomainText.Report(domain, $"made Domain {id}, wrote {file}");
    }
}
