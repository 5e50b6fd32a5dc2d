namespace VaultGrid.Enclave;

/// <summary>Where a confidential machine whose store rests on its TPM gets the processor's evidence.</summary>
internal enum TpmEvidence
{
    /// <summary>Linux's configfs-tsm.</summary>
    Tsm,

    /// <summary>The NV indexes of Azure's vTPM.</summary>
    Azure,
}
