using VaultGrid.Cli.Files;
using VaultGrid.Client;

namespace VaultGrid.Cli.Keys;

internal sealed class PayeeAddCommand()
    : RoutineChangeCommand(
        "add",
        "Ask the quorum to add a payee, or all payees of a file",
        "vaultgrid key payee add funds 0x52908400098527886E0F7030069857D2E4169EE7 --name acme",
        purpose: "a new payee"
    )
{
    private readonly Argument<string?> _address = Inputs.Argument<string?>("ADDRESS", "The payee's whole address", ArgumentArity.ZeroOrOne);
    private readonly Option<string?> _name = Inputs.Optional(
        "--name NAME",
        "The payee's name in the address book: up to 24 lower-case letters, digits and hyphens"
    );
    private readonly Option<string?> _list = Inputs.Optional("--list LIST", "A list that the rules name [default: book]");
    private readonly Option<string?> _file = Inputs.Optional(
        "--file FILE",
        "A CSV file with the columns address, and perhaps name and list"
    );

    protected override KeyAction Change(Invocation run, KeyPolicy inForce) =>
        KeyActions.AddPayees(
            (run.Get(_address), run.Get(_file)) switch
            {
                ({ } address, null) => [new NewPayee(address, run.Get(_name), run.Get(_list))],
                (null, { } path) when !run.IsGiven(_name) => PayeeSheet
                    .Of(InputFile.Bytes(path, PayeeSheet.MaxBytes), run.Get(_list))
                    .OrEnd(path),
                _ => throw CommandEndedException.Usage("give either ADDRESS, perhaps with --name, or --file"),
            }
        );
}
