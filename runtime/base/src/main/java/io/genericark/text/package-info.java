/**
 * Files that users write, whatever editor saved them. Read {@link io.genericark.text.TextFile} first; HOCON goes through
 * {@link io.genericark.text.HoconFile}. Text in an encoding other than UTF-8 is refused, because a
 * wrong guess would put garbage into parameters and names. Whatever is concluded from a script is read from its
 * {@link io.genericark.text.SourceCode}. {@link io.genericark.text.Passwords} says which parameters must not be shown. Depends on Typesafe Config.
 */
@NullMarked
package io.genericark.text;

import org.jspecify.annotations.NullMarked;
