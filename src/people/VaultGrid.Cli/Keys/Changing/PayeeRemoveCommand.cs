namespace VaultGrid.Cli.Keys;

internal sealed class PayeeRemoveCommand()
    : RoutineChangeCommand("remove", "Ask the quorum to remove a payee", "vaultgrid key payee remove funds acme", purpose: "a payee leaves")
{
    private readonly Argument<string> _payee = Inputs.Argument("PAYEE", "The payee's name or address");
    private readonly Option<string?> _list = Inputs.Optional(
        "--list LIST",
        "The list that the payee leaves [default: all that no forbid names]"
    );

    protected override KeyAction Change(Invocation run, KeyPolicy inForce) => KeyActions.RemovePayee(run.Get(_payee), run.Get(_list));
}
