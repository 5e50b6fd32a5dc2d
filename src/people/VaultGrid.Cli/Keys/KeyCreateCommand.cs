using VaultGrid.Cli.Domains;
using VaultGrid.Cli.Hsm;
using VaultGrid.Cli.Requests;
using VaultGrid.Cli.Threshold;

namespace VaultGrid.Cli.Keys;

/// <summary>Writes the request for a new key and, beside it, its first policy; or has a Domain made, which takes no request.</summary>
internal sealed class KeyCreateCommand : KeyVerb
{
    private readonly Argument<string> _key = Inputs.Argument("KEY", "Name of the key; for a Domain the id, from 'domain new-id'");
    private readonly Option<string?> _custody = CustodyOption(
        "Who holds the key: every node of a cluster a copy, clusters a dealer's shares, nodes the shares that they generate, "
            + "or the nodes of a Trust a Domain [default: copied]"
    );
    private readonly NewKeyOptions _new = new();
    private readonly CopiedKeyCreation _copied = new();
    private readonly DealtKeyCreation _dealt = new();
    private readonly SharedKeyCreation _shared = new();
    private readonly DomainCreation _domain = new();

    public KeyCreateCommand(string name, string example, KeyCustody? only = null)
        : base(name, "Write the request for a new key and its first policy, or have a Domain made", example, only)
    {
        var (policy, admins, request) = (_new.Policy, _new.Admins, _new.Request);
        if (only is null)
            _shared.MakeSchemeOptional();
        else
            Omit(_custody);
        Offer([KeyCustody.Copied], _copied.All);
        Offer([KeyCustody.Shared], [.. _shared.All, policy.Refresh]);
        Offer([KeyCustody.Dealt], _dealt.All);
        Offer([KeyCustody.Domain], _domain.All);
        Offer(ForPolicies, [.. policy.Common, request.Purpose, request.Expires]);
        Offer(ForPolicies, [policy.Rules]);

        // The dealer has no grid to ask.
        (admins.Required, request.Authorities.Required) = (true, true);
        Offer(ForPolicies, [admins, request.Authorities], needs: [KeyCustody.Dealt]);
        request.Out.Description = "Where the request goes, with the document beside it; for a Domain, where the Domain's document goes";
        Offer(ForAll, [request.Out], needs: ForPolicies);
    }

    protected override Task<Report> RunAsync(Invocation run)
    {
        var (custody, key) = (Only ?? ReadCustody(run, _custody) ?? KeyCustody.Copied, PastedText.Trim(run.Get(_key)));
        CheckOptions(run, custody);
        return custody switch
        {
            KeyCustody.Dealt => _dealt.RunAsync(run, Inputs.KeyName(key), _new),
            KeyCustody.Shared => _shared.RunAsync(run, Inputs.KeyName(key), _new),
            KeyCustody.Domain => _domain.RunAsync(run, key, run.Get(_new.Request.Out)),
            _ => _copied.RunAsync(run, Inputs.KeyName(key), _new),
        };
    }
}

/// <summary>The options that requests for a new key of any custody have.</summary>
internal sealed class NewKeyOptions : OptionGroup
{
    /// <summary>The key's first policy.</summary>
    public PolicyOptions Policy { get; } = new(isFirst: true);

    /// <summary>The administrators' policy in force, which approves the request.</summary>
    public Option<string?> Admins { get; } = AdminsInForce.Option();

    /// <summary>The request's terms and file.</summary>
    public RequestOptions Request { get; } = new();
}
