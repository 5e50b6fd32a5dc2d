namespace VaultGrid.Cli.Approvers;

/// <summary>Ends a call with an answer that is no refusal, such as the challenge that a passkey must sign first.</summary>
internal sealed class ApproverAnswerException(int status, PageProblem answer) : Exception
{
    public int Status => status;

    public PageProblem Answer => answer;
}
