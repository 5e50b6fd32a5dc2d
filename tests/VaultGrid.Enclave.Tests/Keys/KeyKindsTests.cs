namespace VaultGrid.Enclave.Tests;

/// <summary>Each row of the model's table of kinds fits the code that the enclave has for it.</summary>
public sealed class KeyKindsTests
{
    public static TheoryData<KeyKind> Kinds => [.. Enum.GetValues<KeyKind>()];

    [Theory, MemberData(nameof(Kinds))]
    public void A_kind_that_signs_in_sessions_has_one_protocol(KeyKind kind)
    {
        var signsInSessions = kind.Custody() != KeyCustody.Copied && !kind.Algorithms().IsEmpty;

        using var links = new Protocols.Dkls.LinkTable();
        Assert.Equal(signsInSessions ? 1 : 0, SessionModule.Protocols(links).Count(protocol => protocol.Name == kind.Protocol()));
    }

    [Theory, MemberData(nameof(Kinds))]
    public void A_kind_that_signs_with_frost_has_a_suite_in_its_group(KeyKind kind) =>
        Assert.Same(kind.Protocol() == Protocols.Frost.FrostProtocol.Name ? kind.Group() : null, kind.Suite()?.Group);
}
