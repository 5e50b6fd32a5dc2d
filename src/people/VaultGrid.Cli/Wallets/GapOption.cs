namespace VaultGrid.Cli.Wallets;

/// <summary>The command line asks that gaps be filled, unless it is told not to.</summary>
internal sealed class GapOption : OptionGroup
{
    public Option<bool> Option { get; } =
        Inputs.Flag(
            "--no-fill-gaps",
            "Don't let these approvals fill the nonces of earlier payments that end unsigned; needed for approvers on 0.2.0"
        );

    public bool FillGaps(Invocation run) => !run.Get(Option);
}
