using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

internal sealed class PayeeRemoveCommand()
    : RoutineChangeCommand(
        "remove",
        "Write the request to remove a payee",
        "vaultgrid key payee remove funds acme --out acme.json",
        purpose: "a payee leaves"
    )
{
    private readonly Argument<string> _payee = Inputs.Argument("PAYEE", "The payee's name or address");
    private readonly Option<string?> _list = Inputs.Optional(
        "--list LIST",
        "The list that the payee leaves [default: all that no forbid names]"
    );

    protected override KeyPolicy Change(Invocation run, KeyPolicy inForce) =>
        RoutineChanges.RemovePayee(inForce, run.Get(_payee), run.Get(_list)).OrEnd();
}
