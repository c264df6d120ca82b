// The server sends Preact from its jar under this name.
export * from 'preact';
