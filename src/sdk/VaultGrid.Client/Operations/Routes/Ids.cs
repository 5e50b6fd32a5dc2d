using System.Globalization;

namespace VaultGrid.Client.Operations;

/// <summary>The ids that stand in paths, each in its one spelling.</summary>
internal static class Ids
{
    public static readonly Parameters<ClusterId> Cluster = Id("cluster", ParseCluster);

    public static readonly Parameters<NodeId> Node = Id<string>("cluster", text => text)
        .And(Id<string>("node", text => text))
        .As<NodeId>(
            node => (node.Cluster.ToString(), node.Index.ToString(CultureInfo.InvariantCulture)),
            parts =>
                NodeId.TryParse($"{parts.Item1}/{parts.Item2}", out var id) ? id : Malformed("a node is a number from 1 within its cluster")
        );

    public static readonly Parameters<KeyId> Key = Id("key", ParseKey);

    public static readonly Parameters<Hash256> SharedKey = Hash("key", "a hash");

    public static readonly Parameters<Hash256> PublicKey = Hash("spki", "a hash");

    public static readonly Parameters<Hash256> KeyHash = Id<Hash256>("key", text =>
        Hash256.TryParse(text, out var hash)
            ? hash
            : new Refusal(RefusalCode.InputMalformed, "a key is named by its hash here: 0x and 64 hex digits")
    );

    public static readonly Parameters<RequestId> Request = Id("request", ParseRequest);

    public static readonly Parameters<Hash256> Ceremony = Hash("ceremony", "a hash");

    public static readonly Parameters<Hash256> Session = Hash("session", "a session's id");

    public static readonly Parameters<Hash256> Trust = Hash("trust", "a Trust's hash");

    public static readonly Parameters<TrustId> Chain = Id<TrustId>("chain", text =>
        TrustId.TryParse(text, out var id) ? id : Malformed("a lineage's id is a lower-case UUID")
    );

    public static readonly Parameters<DomainId> Domain = Id<DomainId>("domain", text =>
        DomainId.TryParse(text, out var id) ? id : Malformed("a Domain's id is a lower-case UUID")
    );

    public static readonly Parameters<string> Account = Own("account");
    public static readonly Parameters<string> Cursor = Own("cursor");

    public static readonly Parameters<string> Payment = Own("payment");

    /// <summary>A name or id that a caller chose, which the relay or the wallet checks by the wallet's own rule.</summary>
    /// <remarks>Other characters could lead to another resource, so "-" is sent and refused instead.</remarks>
    public static Parameters<string> Own(string name) => Parameters.Text<string>(name, text => IsSegment(text) ? text : "-", text => text);

    public static Outcome<ClusterId> ParseCluster(string text) =>
        ClusterId.TryParse(text, out var id) ? id : Malformed("a cluster is a number from 1");

    public static Outcome<KeyId> ParseKey(string text) =>
        KeyId.TryParse(text, out var id) ? id : Malformed("a key id is 1 to 64 of a-z, 0-9 and '-', starting with a letter");

    public static Outcome<RequestId> ParseRequest(string text) =>
        RequestId.TryParse(text, out var id) ? id : Malformed("a request id is a lower-case UUID");

    private static Parameters<T> Id<T>(string name, Func<string, Outcome<T>> parse)
        where T : notnull => Parameters.Text(name, id => id.ToString(), parse);

    private static Parameters<Hash256> Hash(string name, string subject) =>
        Id<Hash256>(name, text => Hash256.TryParse(text, out var hash) ? hash : Malformed($"{subject} is 0x and 64 lower-case hex digits"));

    private static bool IsSegment(string text) => text.Length > 0 && text.All(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '_');

    private static Refusal Malformed(string why) => new(RefusalCode.InputMalformed, $"the path of this resource is wrong: {why}");
}
