// Shows any value as text.
() => ({ inspect: (value) => String(value) });
