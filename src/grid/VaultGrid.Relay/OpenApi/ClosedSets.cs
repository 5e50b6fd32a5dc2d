using System.Reflection;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;
using Microsoft.OpenApi;
using VaultGrid.Grains;

namespace VaultGrid.Relay;

/// <summary>The members that are strings in the SDK and have one of a few values. The document lists those as an <c>enum</c>.</summary>
internal static class ClosedSets
{
    private static readonly string[] KindsOfKeys = [.. Enum.GetValues<KeyKind>().Select(KeyKinds.Name)];
    private static readonly string[] KindsOfDeviceKeys = ["p256", "rsa3072"];

    private static readonly Dictionary<(Type Owner, string Member), IEnumerable<string>> Listed = new()
    {
        [(typeof(ProblemDetails), "code")] = Enum.GetValues<RefusalCode>().Select(RefusalCodes.Name).Order(StringComparer.Ordinal),
        [(typeof(RefusalReason), "remedy")] = ConstantsOf(typeof(Remedies)),
        [(typeof(GridEvent), "type")] = EventTypes.All.Append(EventTypes.WebhookTest),
        [(typeof(PayoutStatus), "state")] = ConstantsOf(typeof(PaymentStates)),
        [(typeof(ScreeningSummary), "state")] = ConstantsOf(typeof(ScreeningStates)),
        [(typeof(HeldAmount), "state")] = [DepositStates.Held, DepositStates.Blocked, DepositStates.Frozen],
        [(typeof(LostPaymentEnd), "state")] = ConstantsOf(typeof(PaymentStates)).Where(PaymentStates.IsEnd),
        [(typeof(RequestStatus), "state")] = Enum.GetValues<RequestState>().Select(state => state.Name()),
        [(typeof(TrustStatus), "state")] = Enum.GetValues<TrustState>().Select(state => state.Name()),
        [(typeof(KeySafetyStatus), "backup")] = ConstantsOf(typeof(BackupStates)),
        [(typeof(KeyStatus), "kind")] = KindsOfKeys,
        [(typeof(SharedKeyStatus), "kind")] = KindsOfKeys,
        [(typeof(DomainStatus), "kind")] = MasterKeyKinds.Names,
        [(typeof(HsmKeyRequest), "kind")] = KindsOfDeviceKeys,
        [(typeof(HsmKeyStatus), "kind")] = KindsOfDeviceKeys,
        [(typeof(NodeProvisioning), "deviceKey")] = KindsOfDeviceKeys,
        [(typeof(MessageSignatureStatus), "algorithm")] = Enum.GetValues<SigningAlgorithm>().Select(algorithm => algorithm.Name()),
        [(typeof(DeviceRegistrationStatus), "state")] = ConstantsOf(typeof(DeviceRegistrationStatus)),
        [(typeof(NodeStatus), "phase")] = ["unprovisioned", "provisioned", "certified", "member", "held", "retired", "detached"],
        [(typeof(RightsStatus), "state")] = ["open", "closed", "founded", "approved"],
        [(typeof(CeremonyStatus), "state")] = ["running", "done", "failed"],
        [(typeof(RewrapStatus), "state")] = ["idle", "running", "waiting", "done"],
        [(typeof(SharedKeyStatus), "state")] = ["in-use", "deleted"],
        [(typeof(ShareStatus), "state")] = ["held", "missing", "behind", "destroyed", "silent"],
        [(typeof(SiteStatus), "state")] = ["reachable", "unreachable", "unknown"],
    };

    public static void Describe(OpenApiSchema schema, JsonPropertyInfo? member)
    {
        if (member is null || member.PropertyType != typeof(string) || ValuesOf(member.DeclaringType, member.Name) is not { } values)
            return;
        schema.Enum = [.. values.Select(value => (JsonNode)value)];
    }

    /// <summary>
    /// The values of a member. The states of an <c>XStatus</c> are the constants of <c>XStates</c>, where there is that class.
    /// </summary>
    public static IEnumerable<string>? ValuesOf(Type owner, string member)
    {
        if (Listed.TryGetValue((owner, member), out var values))
            return values;
        var name = $"{owner.Namespace}.{owner.Name.Replace("Status", "", StringComparison.Ordinal)}States";
        return member == "state" && owner.Assembly.GetType(name) is { } states ? ConstantsOf(states) : null;
    }

    private static IEnumerable<string> ConstantsOf(Type type) =>
        type.GetFields(BindingFlags.Public | BindingFlags.Static)
            .Where(field => field.IsLiteral)
            .OrderBy(field => field.MetadataToken)
            .Select(field => field.GetRawConstantValue())
            .OfType<string>();
}
