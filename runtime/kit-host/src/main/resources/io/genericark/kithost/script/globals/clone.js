// structuredClone.
(runtime) => runtime.part('library').defined('structured-clone');
