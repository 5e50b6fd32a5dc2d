namespace VaultGrid.Client.Operations;

/// <summary>Takes an operation to the grid: over REST, or through the rights check to the grains.</summary>
internal interface IOperationTransport
{
    /// <summary>The sites that it reaches. A transport around another passes them on.</summary>
    GridSites Sites => GridSites.One;

    Task<Outcome<TAnswer>> SendAsync<TArguments, TAnswer>(
        Operation<TArguments, TAnswer> operation,
        TArguments arguments,
        CancellationToken cancellationToken
    )
        where TArguments : notnull
        where TAnswer : notnull;
}
