using VaultGrid.Tunnels;

namespace VaultGrid.Remote.Tests;

/// <summary>A user with three devices, of which two approve, who speaks to several inner parts and carries their letters by hand.</summary>
internal static class KeyOwner
{
    public static SecretIdentity Laptop { get; } = Party(1);

    public static SecretIdentity Phone { get; } = Party(2);

    public static DeviceSet Devices { get; } =
        new DeviceSet(2, []).With(new("laptop", Laptop.Public)).With(new("phone", Phone.Public)).With(new("spare", Party(3).Public));

    public static AccountView View(Workbench node) =>
        Wired.Parse<AccountView>(node.Ask(node.Propose(new UserCommand.ListKeys())).Value).Value;

    public static KeyStorage Storage(Workbench node) =>
        Wired.Parse<KeyStorage>(node.Ask(node.Propose(new UserCommand.ShowStorage("k"))).Value).Value;

    /// <summary>For the revisions in force, with the full quorum.</summary>
    public static Proposal Approve(UserCommand command, params Workbench[] nodes) =>
        Workbench.Approved(
            new Instruction([.. nodes.Select(node => View(node).Target)], nodes[0].Time.GetUtcNow().AddHours(1), command),
            Laptop,
            Phone
        );

    public static Proposal ByOne(this Proposal proposal) => Workbench.Approved(proposal.Instruction, Laptop);

    public static void Change(UserCommand command, params Workbench[] nodes)
    {
        var proposal = Approve(command, nodes);
        Assert.All(nodes, node => Assert.Null(node.Ask(proposal).Refusal));
    }

    /// <summary>Gives each node the letters, and returns all that they say to them.</summary>
    public static byte[] Round(Proposal proposal, byte[]? letters, params Workbench[] nodes) =>
        new Several<CeremonyLetter>([
            .. nodes.SelectMany(node => LettersIn(node.Ask(proposal, round: letters ?? new Several<CeremonyLetter>([]).ToBytes()).Value)),
        ]).ToBytes();

    public static IReadOnlyList<CeremonyLetter> LettersIn(byte[] round) => Wired.Parse<Several<CeremonyLetter>>(round).Value.Items;
}
