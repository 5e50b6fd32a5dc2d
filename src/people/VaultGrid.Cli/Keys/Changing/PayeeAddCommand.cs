using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

internal sealed class PayeeAddCommand()
    : RoutineChangeCommand(
        "add",
        "Write the request to add a payee",
        "vaultgrid key payee add funds 0x52908400098527886E0F7030069857D2E4169EE7 --name acme --out acme.json",
        purpose: "a new payee"
    )
{
    private readonly Argument<string> _address = Inputs.Argument("ADDRESS", "The payee's whole address");
    private readonly Option<string?> _name = Inputs.Optional(
        "--name NAME",
        "The payee's name in the address book: up to 24 lower-case letters, digits and hyphens"
    );
    private readonly Option<string?> _list = Inputs.Optional("--list LIST", "A list that the rules name [default: book]");

    protected override KeyPolicy Change(Invocation run, KeyPolicy inForce)
    {
        var next = RoutineChanges.AddPayee(inForce, run.Get(_address), run.Get(_name), run.Get(_list)).OrEnd();
        if (!ListedPayee.IsNamedByRule(next.Rules, run.Get(_list) ?? ListedPayee.Book))
            run.Screen.Progress($"note: no rule names the list '{ListedPayee.Book}', so enclaves don't enforce it; --list adds to another");
        if (HasBook(next) && !HasBook(inForce))
            run.Screen.Progress("note: this begins the key's address book: orders for other payees then need --unlisted");
        return next;
    }

    private static bool HasBook(KeyPolicy policy) => policy.Rules!.Addresses.Any(named => named.List == ListedPayee.Book);
}
