#pragma once

/// Columns of the terminal at a descriptor; 0 where it is none or does not say.
int matriarch_terminal_columns(int descriptor);

/// The same of its rows.
int matriarch_terminal_rows(int descriptor);
