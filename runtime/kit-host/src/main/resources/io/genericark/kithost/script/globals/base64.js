// atob and btoa.
(runtime) => runtime.part('library').defined('atob', 'btoa');
