using VaultGrid.Relay;

return await ServerProgram.InvokeAsync(RelayCommand.Root(), args);
