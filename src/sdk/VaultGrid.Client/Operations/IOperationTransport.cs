namespace VaultGrid.Client.Operations;

/// <summary>Takes an operation to the grid: over REST, or through the rights check to the grains.</summary>
internal interface IOperationTransport
{
    Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull;
}
