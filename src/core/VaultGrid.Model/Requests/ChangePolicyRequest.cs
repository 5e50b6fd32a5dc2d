using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using VaultGrid.Model.Json;

namespace VaultGrid.Model;

/// <summary>Asks to replace a key's policy; approved by the quorum of the policy in force.</summary>
public sealed record ChangePolicyRequest : Request
{
    internal const string Name = "change-policy";

    private const string RemovesMember = "removes";

    /// <summary>A request made here.</summary>
    public ChangePolicyRequest() { }

    [SetsRequiredMembers]
    internal ChangePolicyRequest(DocumentReader reader)
        : base(reader, RequestScope.OneOrSeveral)
    {
        Key = reader.Hash("key");
        NextPolicy = reader.Hash("nextPolicy");
        Replaces = reader.Hash("replaces");
        if (!reader.Has(RemovesMember))
            return;
        Removes = reader.All<FreezeMark>(RemovesMember, FreezeMark.TryParseRemoval, PayeeRemoval.MaxPayees);
        if (Removes.IsEmpty)
            reader.Fail($"member '{RemovesMember}' is left out where it is empty");
    }

    /// <inheritdoc/>
    public override string Action => Name;

    /// <summary>The hash of the key's birth record.</summary>
    public required Hash256 Key { get; init; }

    /// <summary>The hash of the next policy, which travels beside the request.</summary>
    public required Hash256 NextPolicy { get; init; }

    /// <summary>The hash of the policy in force, which is replaced.</summary>
    public required Hash256 Replaces { get; init; }

    /// <summary>
    /// The payees that are no longer paid once the quorum has approved, even if another change comes first. Set it to
    /// <see cref="PayeeRemoval.MarksOf"/>.
    /// </summary>
    public ImmutableArray<FreezeMark> Removes { get; init; } = [];

    internal override RequestRow Row => new(Key: Key, Document: new(DocumentKind.Policy, NextPolicy));

    internal override void WriteMembers(CanonicalWriter writer)
    {
        writer.Add("key", Key).Add("nextPolicy", NextPolicy).Add("replaces", Replaces);
        if (!Removes.IsEmpty)
            writer.AddAll(RemovesMember, Removes);
    }
}
