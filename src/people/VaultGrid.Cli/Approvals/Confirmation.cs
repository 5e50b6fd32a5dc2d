namespace VaultGrid.Cli.Approvals;

/// <summary>Shows an administrator what is asked and waits for a plain yes. On stderr, so that stdout stays the command's answer.</summary>
internal static class Confirmation
{
    public static void Ask(Invocation run, Report what, bool yes, string question, bool isRejection = false) =>
        Ask(run, what, yes, question, isRejection ? ("a rejection", "rejected") : ("an approval", "approved"));

    /// <summary>The same before a CA's key is used.</summary>
    public static void AskOfficer(Invocation run, Report what, bool yes, string question) =>
        Ask(run, what, yes, question, ("the use of the CA", "signed"));

    /// <summary>The same before an administrator's pieces are sealed to the enclaves that a request names.</summary>
    public static void AskBeforeOpening(Invocation run, Report what, bool yes, string question) =>
        Ask(run, what, yes, question, ("the opening of a backup", "opened"));

    /// <summary>The same before a key is put together outside the grid.</summary>
    public static void AskBeforeRecovery(Invocation run, Report what, bool yes, string question) =>
        Ask(run, what, yes, question, ("a recovery", "recovered"), "read what is shown, then give --yes");

    /// <summary>The same before such a key signs.</summary>
    public static void AskBeforeSigning(Invocation run, Report what, bool yes, string question) =>
        Ask(run, what, yes, question, ("a signature", "signed"), "read what is shown, then give --yes");

    /// <summary>The same before an administrator's pieces are sealed to a person.</summary>
    public static void AskBeforeHandingOver(Invocation run, Report what, bool yes, string question) =>
        Ask(run, what, yes, question, ("the recipient", "handed over"), "give --fingerprint with what the recipient has told you");

    /// <summary>The same before a Domain's master key is put out of reach.</summary>
    public static void AskBeforeLoss(Invocation run, Report what, bool yes, string question) =>
        Ask(run, what, yes, question, ("the loss of a master key", "given up"), "move what depends on it, then give --yes");

    /// <summary>The same before a revocation ends a quorum.</summary>
    public static void AskBeforePublishing(Invocation run, Report what, string question) =>
        Ask(run, what, yes: false, question, ("the end of a quorum", "published"));

    private static void Ask(
        Invocation run,
        Report what,
        bool yes,
        string question,
        (string Noun, string Done) deed,
        string withoutTerminal = "read what is shown; a script that has checked the request itself gives --yes"
    )
    {
        new Screen(Console.Error, Console.Error, json: false, terminal: false).Show(what);
        if (yes)
            return;
        if (Console.IsInputRedirected)
            throw CommandEndedException.Usage($"{deed.Noun} is confirmed on a terminal", withoutTerminal);

        Console.Error.Write($"{question} [yes/no] ");
        if (Console.ReadLine()?.Trim() != "yes")
            throw new CommandEndedException(ExitCode.Refused, "cancelled", $"not {deed.Done}: the answer was not 'yes'");
        run.Cancellation.ThrowIfCancellationRequested();
    }
}
